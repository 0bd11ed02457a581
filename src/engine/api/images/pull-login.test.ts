import { expect, it } from 'vitest'
import { encodeBase64 } from '../../std/base64'
import type { Secret } from '../generated/core-v1'
import { loginIn } from './pull-login'

function secret(server: string, password = 'secret'): Secret {
  const config = JSON.stringify({ auths: { [server]: { username: 'student', password } } })
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'login' },
    type: 'kubernetes.io/dockerconfigjson',
    data: { '.dockerconfigjson': encodeBase64(config) },
  }
}

it.each([
  ['https://index.docker.io/v1/', 'valid'],
  ['index.docker.io', 'valid'],
  ['docker.io', 'valid'],
  ['https://docker.io/v2/kubarium', 'valid'],
  ['*.io/kubarium/private', 'valid'],
  ['https://index.docker.io/v1', 'none'],
  ['index.docker.io/kubarium', 'none'],
  ['docker.io/kubarium/private/', 'none'],
  ['d*c*r.i*', 'valid'],
  ['d*x*r.io', 'none'],
  ['*.docker.io', 'none'],
  ['*', 'none'],
])('the login for %s is %s', (server, login) => {
  expect(loginIn([secret(server)])).toBe(login)
})

it('tries index.docker.io only if no other entry matches', () => {
  expect(loginIn([secret('index.docker.io'), secret('docker.io', 'old')])).toBe('wrong')
})
