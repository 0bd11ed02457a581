import { expect, it } from 'vitest'
import { TestComputer } from '../../../../../../testing/fixtures/computer'
import { newProgram } from '../../../../files/node'
import { openssl } from './openssl'

function newComputer() {
  return new TestComputer({ 'bin/openssl': newProgram('openssl') }, { openssl })
}

it('creates keys, requests and certificates that pass verification', () => {
  const c = newComputer()
  const run = (line: string) => {
    const { stdout, stderr, code } = c.run(['openssl', ...line.split(' ')])
    return [stdout + stderr, code]
  }
  expect(run('genrsa -out jane.key 2048')).toEqual(['', 0])
  expect(run('req -new -key jane.key -out jane.csr -subj /CN=jane/O=dev')).toEqual(['', 0])
  expect(run('req -in jane.csr -noout -subject')).toEqual(['subject=CN = jane, O = dev\n', 0])
  expect(
    run('req -x509 -nodes -days 365 -newkey rsa:2048 -keyout ca.key -out ca.crt -subj /CN=ca'),
  ).toEqual(['-----\n', 0])
  expect(
    run('x509 -req -in jane.csr -CA ca.crt -CAkey ca.key -CAcreateserial -out jane.crt -days 30'),
  ).toEqual(['Certificate request self-signature ok\nsubject=CN = jane, O = dev\n', 0])
  expect(run('verify -CAfile ca.crt jane.crt')).toEqual(['jane.crt: OK\n', 0])
  expect(run('verify jane.crt')[1]).toBe(2)
  expect(run('x509 -in jane.crt -noout -subject -issuer -enddate')).toEqual([
    'subject=CN = jane, O = dev\nissuer=CN = ca\nnotAfter=Jan 31 00:00:00 2026 GMT\n',
    0,
  ])
  expect(run('x509 -in jane.crt -noout -text')[0]).toContain('        Issuer: CN = ca\n')
})

it.each([
  ['rand -hex 4', /^[0-9a-f]{8}\n$/, 0],
  ['passwd -apr1 -salt abcdefgh secret', /^\$apr1\$abcdefgh\$h9FWgUz3n9YxylKLlR5SQ\/\n$/, 0],
  ['passwd -1 -salt abcdefgh secret', /^\$1\$abcdefgh\$cHJi5PXp\/ki\/ktXzqlk6I1\n$/, 0],
  [
    'foo',
    /^Invalid command 'foo'; type "help" for a list\.\nopenssl: openssl foo is unknown, or/,
    1,
  ],
  ['x509 -in none -noout', /^Could not open file or uri for loading certificate from none\n/, 1],
  ['req -new -key k -subj CN=a', /^req: subject name is expected to be in the format/, 1],
])('%s', (line, text, code) => {
  const result = newComputer().run(['openssl', ...line.split(' ')])
  expect([result.stdout + result.stderr, result.code]).toEqual([expect.stringMatching(text), code])
})
