version: 1
title: A permission check that fails open, and an export that is cut short
services:
  web: {ready: [{tcp: 8000}]}
  store: {ready: [{tcp: 8000}]}
