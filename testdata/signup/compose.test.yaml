services:
  web:
    environment: {SMTP_HOST: mail}
    depends_on: [mail]
  mail:
    image: ddsctl/python
    command: [python3, /mail.py]
    volumes: [./mail.py:/mail.py:ro, mail:/data]
  db:
    volumes: [mail:/mail:ro]
volumes:
  mail:
