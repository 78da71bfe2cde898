#!/bin/sh
# Prints each problem that 'osmia node doctor' finds on one line, with its remedy.   usage: doctor [FLAG...]
osmia node doctor "$@" | awk '
    sub(/^[a-z]+ +PROBLEM: /, "") { text = $0; next }
    text != "" && sub(/^ +-> /, "") { print text "; to mend it: " $0; text = "" }
    text != "" { sub(/^ +/, " "); text = text $0 }'
