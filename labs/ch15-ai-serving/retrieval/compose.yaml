# A server that answers questions with passages from a text, and three index servers that find them. Start it with `ddsctl lab up retrieval`, or
# with `docker compose up` after `ddsctl image build` has built the images.
name: retrieval

x-server: &server
  image: ddsctl/retrieval
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 192m
  pids_limit: 300

x-index: &index
  <<: *server
  configs: [{source: index, target: /etc/index.yaml}]
  depends_on: {library: {condition: service_started}}
  healthcheck:
    test: [CMD, bash, -c, 'exec 3<>/dev/tcp/127.0.0.1/8080; printf "GET /readyz HTTP/1.0\r\n\r\n" >&3; grep -q "200 OK" <&3']
    interval: 5s
    timeout: 5s
    retries: 12

services:
  # Copies the text into the volume and exits.
  corpus:
    <<: *server
    image: ddsctl/corpus
    volumes: [corpus:/corpus]
    mem_limit: 32m

  library:
    <<: *server
    command: [library]
    ports: ["127.0.0.1:21521:8080"]
    volumes: [corpus:/corpus:ro]
    depends_on: {corpus: {condition: service_completed_successfully}}

  # Each index server holds one of three parts of the library. Its command lists the parts that it holds.
  index-1:
    <<: *index
    command: [index, 1/3]
  index-2:
    <<: *index
    command: [index, 2/3]
  index-3:
    <<: *index
    command: [index, 3/3]

  answers:
    <<: *server
    command: [answers]
    mem_limit: 256m
    ports: ["127.0.0.1:21520:8080"]
    configs: [{source: answers, target: /etc/answers.yaml}]
    volumes: [corpus:/corpus:ro]
    # The name of a stopped container does not resolve. With ndots:1 the engine's DNS reports that at once instead of asking the host's name
    # servers.
    dns_opt: ["ndots:1"]
    dns_search: ["."]
    # It starts when the index servers have read the library, or else its first answers would be errors or incomplete.
    depends_on:
      corpus: {condition: service_completed_successfully}
      index-1: {condition: service_healthy}
      index-2: {condition: service_healthy}
      index-3: {condition: service_healthy}

configs:
  index: {file: ./index.yaml}
  answers: {file: ./answers.yaml}

volumes:
  corpus: {}

networks:
  lab: {}
