import { describe, expect, it } from 'vitest'
import { findImage } from './catalogue'
import { isNearMiss } from './near-miss'

const docker = 'docker.io'

describe('findImage', () => {
  it.each([
    [`${docker}/library/nginx`, '1.27.3-alpine', false],
    [`${docker}/library/busybox`, '1.36', false],
    [`${docker}/library/ubuntu`, '24.04', false],
    [`${docker}/library/solr`, 'latest', true],
    [`${docker}/mycompany/app`, '1.0', true],
    [`${docker}/mycompany/app`, '', true],
    ['ghcr.io/someone/thing', 'v2', true],
  ])('finds %s:%s (guessed: %s)', (repository, tag, isGuess) => {
    const found = findImage(repository, tag)
    expect(found.ok && (found.image.guess ?? false)).toBe(isGuess)
    expect(found.ok).toBe(true)
  })

  it.each([
    [`${docker}/library/ngnix`, 'latest', 'repository'],
    [`${docker}/library/my-app`, 'latest', 'repository'],
    [`${docker}/library/nginx`, '1.99', 'tag'],
    [`${docker}/library/busybox`, 'nope', 'tag'],
    [`${docker}/nginxinc/nginx-unpriviledged`, 'latest', 'repository'],
    [`${docker}/nonexistent/image`, 'latest', 'repository'],
    [`${docker}/mycompany/app`, 'does-not-exist', 'tag'],
  ])('reports %s:%s as missing', (repository, tag, missing) => {
    expect(findImage(repository, tag)).toEqual({ ok: false, missing })
  })
})

it('isNearMiss distinguishes a typo from a different name', () => {
  for (const name of ['ngnx', 'nginxx', 'ngnix', 'bginx'])
    expect([name, isNearMiss(name, 'nginx')]).toEqual([name, true])
  for (const name of ['nginx', 'nginx2', 'nignxx', 'caddy'])
    expect([name, isNearMiss(name, 'nginx')]).toEqual([name, false])
})

it.each([
  [
    'gcr.io/google_containers/metrics-server-amd64',
    'registry.k8s.io/metrics-server/metrics-server',
  ],
  ['k8s.gcr.io/coredns', 'registry.k8s.io/coredns/coredns'],
  ['k8s.gcr.io/ingress-nginx/controller', 'registry.k8s.io/ingress-nginx/controller'],
  ['docker.io/jettech/kube-webhook-certgen', 'registry.k8s.io/ingress-nginx/kube-webhook-certgen'],
  ['docker.io/metallb/speaker', 'quay.io/metallb/speaker'],
  ['quay.io/coreos/flannel', 'ghcr.io/flannel-io/flannel'],
])('finds %s under its current name', (former, repository) => {
  expect(findImage(former, '')).toMatchObject({ image: { repository } })
})

it('refuses longer typos, but not the real neighbors of known images', () => {
  const typos = `registry.k8s.io/kube-schedulerxx registry.k8s.io/kube-apiserver-wrong
    k8s.gcr.io/kube-shedular registry.k8s.io/etcd123 docker.io/grafana/grafanaaa`.split(/\s+/)
  const real = `docker.io/bitnami/gitea docker.io/bitnami/postgrest registry.k8s.io/etcd-manager
    registry.k8s.io/kube-proxy-arm64 registry.k8s.io/ingress-nginx/controller-chroot
    docker.io/timescale/timescaledb-ha docker.io/luksa/kubia-pet`.split(/\s+/)
  expect([...typos, ...real].filter((name) => findImage(name, '').ok)).toEqual(real)
})
