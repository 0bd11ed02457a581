import { describe, expect, it } from 'vitest'
import { runtimeKinds } from '../runtime-kind'
import { userland } from '../userland'
import { fullImageName, parseImageName } from './image-name'
import { resolveImage } from './registry'

describe('image names', () => {
  it.each([
    ['nginx', 'docker.io/library/nginx:latest'],
    ['nginx:1.27', 'docker.io/library/nginx:1.27'],
    ['bitnami/redis:7', 'docker.io/bitnami/redis:7'],
    ['registry.k8s.io/pause:3.10', 'registry.k8s.io/pause:3.10'],
    ['localhost:5000/app', 'localhost:5000/app:latest'],
    ['index.docker.io/library/nginx', 'docker.io/library/nginx:latest'],
    ['nginx@sha256:abc', 'docker.io/library/nginx@sha256:abc'],
  ])('%s expands to %s', (short, full) => {
    expect(fullImageName(parseImageName(short))).toBe(full)
  })
})

describe('registries', () => {
  const resolve = (image: string) => resolveImage(parseImageName(image), () => userland)

  it.each([
    ['nginx', false],
    ['nginx:1', false],
    ['solr', true],
    ['nginx:1.27.3-alpine', false],
    ['busybox:1.36', false],
    ['alpine:3.20', false],
    ['postgres:16', false],
    ['hello-world', false],
    ['mycompany/app:1.0', true],
    ['ghcr.io/someone/thing:v2', true],
    ['registry.istio.io/release/pilot:1.28.0', true],
    ['harbor.acme.com:8443/shop/cart:2', true],
    ['mirror.gcr.io/library/nginx:1.27', false],
    ['gcr.io/google_samples/gb-redis-follower:v2', false],
  ])('%s exists; its program is guessed: %s', (image, isGuess) => {
    const resolution = resolve(image)
    expect(resolution.ok && (resolution.manifest.image.guess ?? false)).toBe(isGuess)
    expect(resolution.ok).toBe(true)
  })

  it.each([
    [
      'nginx:nope',
      /^rpc error: code = NotFound desc = failed to pull and unpack image "docker.io\/library\/nginx:nope": failed to resolve image: docker.io\/library\/nginx:nope: not found$/,
    ],
    ['nginx:1.161', /: not found$/],
    ['nginx:1.99', /: not found$/],
    ['nginx:latst', /: not found$/],
    ['wordpress:no-php', /: not found$/],
    [
      'ngnix',
      /"docker.io\/library\/ngnix:latest": failed to resolve image: pull access denied, repository does not exist/,
    ],
    ['webserver:404', /pull access denied/],
    ['my-app', /pull access denied/],
    ['busybox:9.9', /: not found$/],
    ['mycompany/app:does-not-exist', /: not found$/],
    [
      'nonexistent/image',
      /pull access denied, repository does not exist or may require authorization/,
    ],
    ['no-such-image:1', /pull access denied/],
    ['registry.invalid/app:1', /dial tcp: lookup registry.invalid: no such host$/],
    ['registry.example.com/app:1', /lookup registry.example.com: no such host$/],
    ['quay.oi/acme/app', /lookup quay.oi: no such host$/],
    ['registry.k8s.oi/pause:3.10', /no such host$/],
    ['myregistry:5000/app', /lookup myregistry: no such host$/],
    ['registry.corp.internal/app', /no such host$/],
    ['localhost:5000/app', /dial tcp 127.0.0.1:5000: connect: connection refused$/],
  ])('%s fails to pull', (image, error) => {
    const resolution = resolve(image)
    const { containerd } = runtimeKinds
    const message = resolution.ok
      ? ''
      : containerd.pullError(parseImageName(image), resolution.failure)
    expect(message).toMatch(error)
  })
})
