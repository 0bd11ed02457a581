import { describe, expect, it } from 'vitest'
import { routeDownload } from './route'

const raw = 'https://raw.githubusercontent.com'
const examples = `${raw}/kubernetes/website/main/content/en/examples`

function targetOf(url: string, mirrors: { readonly [prefix: string]: string } = {}): string {
  const list = Object.entries(mirrors).map(([prefix, target]) => ({ prefix, target }))
  const route = routeDownload(url, list)
  return 'reason' in route ? route.reason : route.url.href
}

describe('routeDownload', () => {
  it.each([
    ['https://k8s.io/examples/pods/a.yaml', `${examples}/pods/a.yaml`],
    ['http://kubernetes.io/examples/a.yaml#top', `${examples}/a.yaml`],
    ['https://github.com/o/r/blob/v1/dir/a.yaml?raw=true', `${raw}/o/r/v1/dir/a.yaml`],
    ['https://github.com/o/r/raw/refs/heads/main/a.yaml', `${raw}/o/r/refs/heads/main/a.yaml`],
    ['https://github.com/o/r/releases/download/a', 'https://github.com/o/r/releases/download/a'],
    ['http://example.com/a?b=c', 'https://example.com/a?b=c'],
    ['https://shop.example.com/', 'unresolved'],
    ['https://user:secret@example.com/', 'denied'],
    ['file:///a.yaml', 'denied'],
    ['https://', 'denied'],
    ['https://localhost/', 'denied'],
    ['https://printer.local./', 'denied'],
    ['https://192.0.2.1/', 'denied'],
    ['https://0xc0000201/', 'denied'],
    ['https://[2001:db8::1]/', 'denied'],
  ])('routes %s to %s', (url, target) => {
    expect(targetOf(url)).toBe(target)
  })

  const mirrors = {
    'https://k8s.io/examples': 'http://mirror.test/all',
    'https://k8s.io/examples/pods': 'http://mirror.test/pods',
    [`${raw}/o`]: 'http://mirror.test/o',
    'https://files.test': 'http://mirror.test/files',
  }

  it.each([
    ['http://k8s.io/examples/a.yaml?v=1', 'http://mirror.test/all/a.yaml?v=1'],
    ['https://kubernetes.io/examples/pods/a.yaml', 'http://mirror.test/pods/a.yaml'],
    ['https://github.com/o/r/blob/main/a.yaml', 'http://mirror.test/o/r/main/a.yaml'],
    ['https://files.test/a', 'http://mirror.test/files/a'],
  ])('mirrors %s at %s', (url, target) => {
    expect(targetOf(url, mirrors)).toBe(target)
  })

  it.each([
    'https://k8s.io/examples-2/a',
    'https://k8s.io/examples/../a',
    'https://k8s.io/examples/%2e%2e/a',
    'https://k8s.io/examples/..%2Fa',
    'https://files.test.example/a',
  ])('does not mirror %s, which is outside every prefix', (url) => {
    expect(targetOf(url, mirrors)).not.toContain('mirror.test')
  })
})
