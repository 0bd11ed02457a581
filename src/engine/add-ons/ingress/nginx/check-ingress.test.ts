import { expect, it } from 'vitest'
import type { Ingress } from '../../../api/generated/networking-v1'
import { checkIngress } from './check-ingress'

const prefix = 'nginx.ingress.kubernetes.io/'

function ingress(name: string, path: string, annotations = {}, pathType = 'Prefix'): Ingress {
  const backend = { service: { name: 'web', port: { number: 80 } } }
  const rules = [{ http: { paths: [{ path, pathType, backend }] } }]
  return {
    metadata: { name, namespace: 'shop', annotations },
    spec: { rules },
    status: {},
  } as Ingress
}

const check = (candidate: Ingress, options = {}) =>
  checkIngress(candidate, { served: [ingress('main', '/')], options, isCatchAllDisabled: false })

it('refuses a host and path that another Ingress has, except for a canary', () => {
  expect(check(ingress('other', '/'))).toBe(
    'host "_" and path "/" is already defined in ingress shop/main',
  )
  expect(check(ingress('main', '/'))).toBeUndefined()
  expect(check(ingress('other', '/', { [`${prefix}canary`]: 'true' }))).toBeUndefined()
})

it('refuses a regular expression unless the path type is ImplementationSpecific', () => {
  const path = '/api(/|$)(.*)'
  expect(check(ingress('api', path))).toBe(
    `ingress contains invalid paths: path ${path} cannot be used with pathType Prefix`,
  )
  expect(check(ingress('api', path), { 'strict-validate-path-type': 'false' })).toBeUndefined()
  expect(check(ingress('api', path, {}, 'ImplementationSpecific'))).toBeUndefined()
  expect(check(ingress('api', '/.well-known/acme'))).toBeUndefined()
})

it('accepts a snippet only if snippets and critical annotations are both allowed', () => {
  const withSnippet = ingress('api', '/api', { [`${prefix}server-snippet`]: 'return 200;' })
  const options = { 'allow-snippet-annotations': 'true' }
  expect(check(withSnippet)).toContain('Snippet directives are disabled')
  expect(check(withSnippet, options)).toContain('group ServerSnippet contains risky annotation')
  expect(check(withSnippet, { ...options, 'annotations-risk-level': 'Critical' })).toBeUndefined()
})
