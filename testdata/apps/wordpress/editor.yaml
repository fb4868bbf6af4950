# Logs in, takes the CSRF token from a form, and adds a tag.
name: editor
target: http://wordpress
arrival: {rate: 1}
timeout: 1m
steps:
  - path: /wp-login.php
    prepare: true
    headers: &form {Content-Type: application/x-www-form-urlencoded}
    body: log=admin&pwd=secret
    expect_status: [302]
  - {path: "/wp-admin/edit-tags.php?taxonomy=post_tag", prepare: true, capture: {nonce: html._wpnonce_add-tag}}
  - path: /wp-admin/admin-ajax.php
    headers: *form
    body: action=add-tag&screen=edit-post_tag&taxonomy=post_tag&tag-name=tag-{uuid}&_wpnonce_add-tag={nonce}
    expect_body: tag-{uuid}
