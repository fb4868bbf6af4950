version: 1
title: empty-error
services:
  upstream: {ready: [{tcp: 8000}]}
  leak: {ready: [{tcp: 8000, within: 5m}]} # it compiles its source first
