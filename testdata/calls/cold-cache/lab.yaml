version: 1
title: cold-cache
services:
  upstream: {ready: [{tcp: 8000}]}
  voices: {ready: [{tcp: 8000}]}
