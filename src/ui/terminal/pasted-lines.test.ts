import { expect, it } from 'vitest'
import { pastedLines } from './pasted-lines'

it.each([
  ['kubectl get pods', ['kubectl get pods']],
  ['$ a\n$ b\n', ['a', 'b', '']],
  ['$ kubectl get pods\nNAME READY\nweb 1/1\n$ date', ['kubectl get pods', 'date']],
  ['user@host:~$ ls -l', ['ls -l']],
  ['kubectl\u00a0get pods \u2013o wide', ['kubectl get pods --o wide']],
  ['echo \u2018a\u2019\r\nls', ["echo 'a'", 'ls']],
  ['cat <<E\n$HOME\nE', ['cat <<E', '$HOME', 'E']],
  ['a\x1b[2Jb\x03', ['a[2Jb']],
])('cleans up %j to %j', (text, lines) => {
  expect(pastedLines(text)).toEqual(lines)
})
