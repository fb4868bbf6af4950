# Default configuration: accepts alerts and sends no notifications.
route: {receiver: nobody}
receivers: [{name: nobody}]
