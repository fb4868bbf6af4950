# Without a sidecar, the configuration file is part of the deployment.
services:
  app:
    command: [node, web, --name, app, --config, /deployed.conf]
    configs: [{source: deployed, target: /deployed.conf}]
  config-manager:
    scale: 0

configs:
  deployed: {file: ./deployed.conf}
