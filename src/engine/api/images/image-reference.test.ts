import { expect, it } from 'vitest'
import { isImageReference, validateImageReference } from './image-reference'

const invalid = 'invalid reference format'
const hex = 'ab'.repeat(32)

it.each([
  ['nginx', undefined],
  ['nginx:1.27-Alpine', undefined],
  ['Registry.Acme.com:5000/a__b/c--d:v1', undefined],
  ['[::1]:5000/app', undefined],
  [`nginx:1@sha256:${hex}`, undefined],
  ['Nginx', `${invalid}: repository name (library/Nginx) must be lowercase`],
  ['ghcr.io/Acme/app:1', `${invalid}: repository name (Acme/app) must be lowercase`],
  ['gcr.io/<team>/tool', invalid],
  ['nginx:a:b', invalid],
  ['nginx:', invalid],
  ['nginx 1.27', invalid],
  ['https://docker.io/nginx', invalid],
  ['nginx@sha256:abc', invalid],
  [`nginx@sha256:${hex}00`, 'invalid checksum digest length'],
  [`nginx@md5:${hex}`, 'unsupported digest algorithm'],
  [`a/${'b'.repeat(254)}`, 'repository name must not be more than 255 characters'],
  [hex, `invalid repository name (${hex}), cannot specify 64-byte hexadecimal strings`],
])('validates %s', (image, error) => {
  expect(validateImageReference(image)).toBe(error)
})

it("checks only the grammar for kubectl, and doesn't backtrack on long input", () => {
  expect([hex, 'nginx:a:b', 'Nginx'].map(isImageReference)).toEqual([true, false, false])
  expect(isImageReference(`${'a-'.repeat(50_000)}!`)).toBe(false)
})
