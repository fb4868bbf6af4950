# The image that the tests of the Kubernetes engine need on the nodes.
services:
  shell:
    image: ddsctl/base
