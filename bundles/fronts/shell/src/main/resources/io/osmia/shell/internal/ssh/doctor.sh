#!/bin/sh
# Prints the findings of 'osmia node doctor', which exits with 1 if there are any.   usage: doctor [FLAG...]
osmia node doctor --format json "$@" || true
