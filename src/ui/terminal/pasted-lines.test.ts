import { expect, it } from 'vitest'
import { pastedLines } from './pasted-lines'

it.each([
  ['kubectl get pods', ['kubectl get pods']],
  ['$ a\n$ b\n', ['a', 'b', '']],
  ['$ kubectl get pods\nNAME READY\nweb 1/1\n$ date', ['kubectl get pods', 'date']],
  ...['controlplane $', 'node01:~$', '[root@master ~]#', '~/app $', '/ #', 'master ~ ➜'].map(
    (prompt): [string, string[]] => [`${prompt} ls\nfile`, ['ls']],
  ),
  ['ls # all\ngrep $ file\n/bin/ls # too', ['ls # all', 'grep $ file', '/bin/ls # too']],
  [
    'k run a\npod/a created\nk get po\nNAME   AGE\na      1s\n...\nls',
    ['k run a', 'k get po', 'ls'],
  ],
  ['user@host:~$ ls -l', ['ls -l']],
  ['kubectl\u00a0get pods \u2013o wide', ['kubectl get pods --o wide']],
  ['echo \u2018a\u2019\r\nls', ["echo 'a'", 'ls']],
  ['cat <<E\n$HOME\nE', ['cat <<E', '$HOME', 'E']],
  [
    '$ k run x \\\n  --image=nginx\npod/x created\n$ date',
    ['k run x \\', '  --image=nginx', 'date'],
  ],
  ['$ k get pod |\n  wc -l\n3', ['k get pod |', '  wc -l']],
  ['$ echo a \\\n  > file', ['echo a \\', '  > file']],
  ["$ k patch x -p '{\n}'\npatched", ["k patch x -p '{", "}'"]],
  ['$ cat <<E\na: 1\n$ b\nE\na: 1\n', ['cat <<E', 'a: 1', '$ b', 'E', '']],
  ['$ cat <<E\n> a:\n>   b: 1\n>\n> E\na:', ['cat <<E', 'a:', '  b: 1', '', 'E']],
  ['$ for i in 1; do\n  echo $i\ndone\n1', ['for i in 1; do', '  echo $i', 'done']],
  ['$ diff a b\n> only in b', ['diff a b']],
  ['cat <<E\na: 1\nme@example.org # owner\nE', ['cat <<E', 'a: 1', 'me@example.org # owner', 'E']],
  ['cat <<-E\n\ta\n\tE', ['cat <<-E', 'a', 'E']],
  ['a\x1b[2Jb\x03', ['a[2Jb']],
])('cleans up %j to %j', (text, lines) => {
  expect(pastedLines(text)).toEqual(lines)
})
