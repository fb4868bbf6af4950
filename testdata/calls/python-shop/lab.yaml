# The tests add a workload for the routes that they sweep.
version: 1
title: Five bugs in Python, their repairs, and ordinary routes
services:
  web: {ready: [{http: {port: 8000, path: /}, within: 5m}]} # it creates the tables first
