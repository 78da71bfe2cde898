#!/bin/sh
# A task waits until a node has the label that its constraint asks for.
set -eu
node=$(osmia cluster leader --quiet)

osmia service create --name picky --constraint node.labels.example==ssd --update-monitor 1s \
    --wait --timeout 2s osmia/host sleep 100000 ||
    osmia task why picky.1

osmia node update "$node" --label-add example=ssd
osmia service scale picky=1 --wait
osmia service ps picky

osmia service rm picky
osmia node update "$node" --label-rm example
