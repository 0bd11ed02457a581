import { describe, expect, it } from 'vitest'
import { hasTag, isOfficialImage, suggestedTags } from './image-tags'

describe('official images', () => {
  it.each(['nginx', 'busybox', 'postgres', 'hello-world', 'centos'])(
    '%s is an official image',
    (name) => {
      expect(isOfficialImage(name)).toBe(true)
    },
  )

  it.each(['ngnix', 'webserver', 'my-app', 'constructor', ''])(
    '%s is not an official image',
    (name) => {
      expect(isOfficialImage(name)).toBe(false)
      expect(hasTag(name, 'latest')).toBe(false)
      expect(suggestedTags(name)).toEqual([])
    },
  )

  it.each([
    [
      'nginx',
      'latest 1 1.27 1.27.3 1.27.3-alpine 1.27-alpine3.20-slim stable-perl alpine mainline',
    ],
    ['ubuntu', '24.04 noble noble-20250714 latest'],
    ['alpine', '3.20 3 edge 20240329 latest'],
    ['python', '3.12-slim 3.12-slim-bookworm 3 3.13.1-alpine3.20'],
    ['openjdk', '17-jdk-slim 8-jre-alpine 11'],
    ['postgres', '16 16.2-alpine 9.6'],
    ['mysql', '8 8.0 5.7 8.4'],
  ])('%s has the tags %s', (name, tags) => {
    for (const tag of tags.split(' ')) expect([tag, hasTag(name, tag)]).toEqual([tag, true])
  })

  it.each([
    ['nginx', 'latst 1.99 2 1.27.33 404 v1.27 1.27-alpin 1.027 alpine-1.27 no-such-tag'],
    ['ubuntu', '24.4 25 nobel'],
    ['elasticsearch', '99.0.0'],
    ['postgres', '99 16.99'],
  ])('%s lacks the tags %s', (name, tags) => {
    for (const tag of tags.split(' ')) expect([tag, hasTag(name, tag)]).toEqual([tag, false])
  })

  it('suggests tags that exist, newest first', () => {
    expect(suggestedTags('nginx', 5)).toEqual(['latest', '1.31', '1.30', '1.29', '1.31-alpine'])
    expect(suggestedTags('node', 5)).toEqual(['latest', '26', '25', '26-alpine', '26-slim'])
    expect(suggestedTags('ubuntu', 3)).toEqual(['latest', '26.10', '26.04'])
    for (const name of ['nginx', 'redis', 'mysql', 'busybox', 'php', 'debian', 'traefik']) {
      const suggested = suggestedTags(name)
      expect(suggested.length).toBeGreaterThan(3)
      for (const tag of suggested) expect([name, tag, hasTag(name, tag)]).toEqual([name, tag, true])
    }
  })
})
