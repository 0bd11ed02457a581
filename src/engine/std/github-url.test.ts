import { expect, it } from 'vitest'
import { parseGitHubUrl } from './github-url'

it.each([
  ['git@github.com:me/shop.git', { path: 'me/shop', name: 'me/shop', view: '', rest: '' }],
  ['www.GitHub.com/me/shop/tree/main/k8s/?tab=a', { view: 'tree', rest: 'main/k8s' }],
  ['https://raw.githubusercontent.com/me/shop/v1/a.yaml', { view: 'raw', rest: 'v1/a.yaml' }],
  ['https://github.com/me/shop.git#fix/a', { name: 'me/shop', fragment: 'fix/a' }],
  ['https://github.com/me', { path: 'me', name: undefined }],
  ['https://github.com/me/..', { name: undefined }],
])('parses %s', (text, expected) => expect(parseGitHubUrl(text)).toMatchObject(expected))

it.each(['https://github.com.example/me/shop', 'https://example.com/github.com/me/shop'])(
  'rejects %s',
  (text) => expect(parseGitHubUrl(text)).toBeUndefined(),
)
