import { describe, expect, it } from 'vitest'
import { readCourse } from './course'
import { callsIn, keepsRunning, opensShell, standInsIn } from './needs'
import { parsePage } from './parse-page'
import { findPlaceholders } from './placeholders'
import { commandsOf } from './workshop'

type Texts = { readonly [path: string]: string }

function courseOf(texts: Texts) {
  const files = Object.entries(texts).map(
    ([path, text]) => [path, new TextEncoder().encode(text)] as const,
  )
  return readCourse({ name: 'course', files: new Map(files), warnings: [] })
}
const parse = (text: string, others: Texts = {}) =>
  parsePage(courseOf({ 'one/a.md': text, ...others }), 'one/a.md')
const blocksOf = (text: string, others?: Texts) => [...parse(text, others).blocks.values()]
const fence = (text: string, tag = '') => `\n\`\`\`${tag}\n${text}\n\`\`\`\n`
const pod = (name: string) => fence(`apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}`, 'yaml')
const apply = (...names: string[]) => fence(names.map((name) => `k apply -f ${name}`).join('\n'))

describe('commands', () => {
  it.each([
    ['$ ls\nhelm list\n$kubectl get ns', ['ls', 'kubectl get ns']],
    ['me@pc:~$ pwd\n➜  app git:(dev) ✗ ls\n/srv # id', ['pwd', 'ls', 'id']],
    ['# kubectl get ns', ['kubectl get ns']],
    ['# kubectl get ns\nkubens', ['kubens']],
    ['k exec -it a -- sh\n/ # ls\ndate', ['k exec -it a -- sh', 'ls']],
    ['k get po\nNAME    AGE\nmysql   ClusterIP   1m', ['k get po']],
    ['k\u00a0run a \\ \n  –image=“b”\nls', ['k run a \\\n  --image="b"', 'ls']],
    ['cat <<E >a\nb: c\n\n$ d\nE\nls', ['cat <<E >a\nb: c\n\n$ d\nE', 'ls']],
    ['while :; do\n  date\ndone', ['while :; do\n  date\ndone']],
    ['command terminated with exit code 1\nkubeadm | 1.2 | a', []],
    ['mysql> select 1;\nhttp {\nif ($a -eq 1) {', []],
    ['PATH=/bin\nHOME=/root', []],
    ['args:\n- |\n  sleep 5', []],
    ['$ k get po <a>\n\nEx: k get po b\nError: kubectl failed', ['k get po <a>', 'k get po b']],
    ['e.g. k get ns', ['k get ns']],
    ['$ENGINE run a\ncrio config | sudo tee b', ['$ENGINE run a', 'crio config | sudo tee b']],
    ['apiVersion: v1\nkind: Pod\nargs:\n- |\n  sleep 5\n\n# Next\nls', ['ls']],
  ])('in the block %j', (text, commands) => {
    expect(commandsOf(blocksOf(fence(text, 'sh'))).map((one) => one.text)).toEqual(commands)
  })

  it.each([
    ['---\ntitle: A\n---\nText\n\n    ls', [{ text: 'ls', line: 6 }]],
    ['<details>\n```\nown\n```{{exec}}\n</details>', [{ text: 'own', line: 3 }]],
    ['Text\n```{{exec}}\n\n```sh\nls\n```{{exec}}', [{ text: 'ls', line: 5 }]],
    ['Press `own`{{execute interrupt T2}}', [{ text: 'own', interrupts: true, terminal: 2 }]],
    ['Type: `k get po`\n\nWith `k get ns` too\n\nCommand: `sleep 9`', [{ text: 'k get po' }]],
    ['Type: `k run a --image b -- sleep 100`', [{ text: 'k run a --image b -- sleep 100' }]],
    [
      '<details>\nHint: <code>k logs &lt;a&gt;</code>\n</details>',
      [{ text: 'k logs <a>', line: 2 }],
    ],
    ['Hint: <code>k logs <pod></code>', [{ text: 'k logs <pod>' }]],
    ['<pre><code>\nid\npwd\n</code></pre>', [{ line: 2 }, { text: 'pwd', line: 3 }]],
    ['<!-- <code>k get po</code> -->\n\n<td><code>k get po</code></td>', []],
  ])('in the page %j', (text, commands) => {
    expect(commandsOf(blocksOf(text))).toMatchObject(commands)
  })

  it.each([
    '<pod name>',
    '<名前>',
    '[POD_IP]',
    '{name}',
    'a-xxxxx',
    'a-*****',
    'YOUR_POD',
    'MEIN_POD',
    '...',
    'a-...',
    'a-xxx-xxx',
    'POD',
    'NOME-DO-CSR',
    'pod-name',
    'podName',
    'path/to/a.yaml',
    'a-x2x7q',
    'a-5d9c7b6f4d-abcde',
    'pvc-01234567-0123-0123-0123-0123456789ab',
  ])('have the placeholder %s', (word) => {
    expect(findPlaceholders(`kubectl logs ${word}`)).toEqual([word])
  })

  it.each([
    ['curl 10.1.2.3 192.168.49.2 127.0.0.1:51234 127.0.0.1:8080', ['10.1.2.3', '51234']],
    ['cat <<E\nimage: <you>/a\nk logs <pod>\nE', ['<you>']],
    ['curl -m 1 WEB-IP $DB_IP; env | grep MY_IP', ['WEB-IP']],
    ['sort <a >b; echo "<q>a</q> (?<c>d)" >e # <f>', []],
    ['echo "Now try k logs <pod>"', []],
    ['k get svc a-https -o jsonpath={.spec}', []],
    ['k delete pod "nom_du_pod" -n NAMESPACE; cat a/***.key', ['***', 'nom_du_pod', 'NAMESPACE']],
    ['k get po my-pod $POD "$NAME" -o custom-columns=NAME:.a,NODE:.b | grep NAME', []],
    ['k exec external-name-svc -- printenv POD_NAME; k set env deploy/a PORT', []],
    ['k expose po a --protocol TCP --from-literal=USER=NAME -o name', []],
    ['go test ./... && git diff a...b', []],
  ])('%j has the placeholders %j', (text, found) => {
    expect(findPlaceholders(text)).toEqual(found)
  })

  it.each([
    ['k -it exec a -- /bin/bash', 'shell'],
    ['k exec -it $(k get po -o name) \\\n -- sh # enter', 'shell'],
    ['k run a -it --image busybox', 'shell'],
    ['minikube ssh -n b', 'shell'],
    ['ssh node01 ls', ''],
    ['docker exec -it a env', ''],
    ['k -n a port-forward b 80', 'endless'],
    ['k get po -w | grep a', 'endless'],
    ['sudo journalctl -f', 'endless'],
    ['k proxy &', ''],
    ['k get po proxy | grep -w a', ''],
    ['k run a --image b -- tail -f c', ''],
    ['cat <<E\ntail -f a\nk exec -it a -- sh\nE', ''],
  ])('%j leaves the terminal as %j', (text, state) => {
    expect([opensShell(text), keepsRunning(text)]).toEqual([state === 'shell', state === 'endless'])
  })

  it.each([
    ['image: python:3\ncommand:\n- python\n- -c', ['python:3']],
    ['k run a --image python -- sleep 9', []],
  ])('in %j need the code of %j', (text, images) => expect(standInsIn(text)).toEqual(images))

  it('have no placeholder for a name that the page creates', () => {
    const commands = commandsOf(blocksOf(pod('a') + fence('k run pod-name\nk logs pod-name')))
    expect(commands.flatMap(({ placeholders }) => placeholders)).toEqual([])
  })

  it('name their programs and stand-ins', () => {
    const calls = callsIn('cd a && A=1 sudo -u me docker run "b | c" <d|e> | jq . # it\'s; no')
    expect(calls.map((call) => call.join(' '))).toEqual(["docker run '' x", 'jq .'])
    expect(standInsIn('--image=me/a:1 image: "me/b" image: library/nginx')).toEqual([
      'me/a:1',
      'me/b',
    ])
  })
})

describe('files', () => {
  const bare = 'apiVersion: v1\nkind: Pod'
  const blank = `${bare}\nmetadata:\n  name:\nspec: {}`

  it.each([
    ['the text', `保存为 a.yml${pod('a')}`, 'a.yml text'],
    ['the text after it', `${fence('<p>', 'html')}Call it a.html.${fence('ls')}`, 'a.html text'],
    ['a comment', fence('#!/bin/sh\n# a.sh\nls'), 'a.sh text'],
    ['commands', pod('a') + pod('b') + apply('x.yml', 'y.yml'), 'x.yml text,y.yml text'],
    ['nothing', `It reads values.yaml.${pod('a')}`, 'a.yaml made-up'],
    ['convention', fence('package main\nfunc main() {}', 'go'), 'main.go text'],
    ['a whole Dockerfile', fence('FROM a\nRUN b') + fence('FROM a'), 'Dockerfile text'],
    ['no fragment', `In a.yml:${fence('replicas: 2', 'yaml')}`, ''],
    ['a change', `old.yml${pod('a')}old.yml${pod('b')}`, 'old.yml shown,old.yml text'],
    ['the text, after a template', `${fence('cat old.yml')}In a.yml:${pod('a')}`, 'a.yml text'],
    ['a generator', fence('k run a >old.yml') + pod('a') + apply('old.yml'), 'old.yml text'],
    ['no other kind', pod('a') + apply('ingress.yml'), 'a.yaml made-up'],
    ['no other kind in the text', `As in service.yml:${pod('a')}`, 'a.yaml made-up'],
    ['no other section', `${pod('a')}# Yours${apply('x.yml')}`, 'a.yaml made-up'],
    ['their kind in another section', `${pod('a')}# Go${apply('pods.yml')}`, 'pods.yml text'],
    ['their names', pod('a') + pod('b') + apply('b.yml', 'a.yml'), 'a.yml text,b.yml text'],
    ['no blanks', pod('a') + fence(blank) + apply('x.yml'), 'x.yml text,manifest.yaml made-up'],
    ['the text, with blanks', `x.yml:${fence(blank)}`, 'x.yml template'],
    [
      'no text about the next',
      `${pod('a')}Save the YAML below as x.yml.\n\nHere:${pod('b')}`,
      'a.yaml made-up,b.yaml made-up',
    ],
    [
      'a comment between commands',
      fence(`ls\n# x.yml\n${bare}\n# y.yml\n${bare}\nls`, 'sh'),
      'x.yml text,y.yml text',
    ],
    ['no output', fence(`k get po a -o yaml\n${bare}\nk apply -f x.yml`), ''],
    ['no here-document', fence(`cat <<E >x.yml\n${bare}\nE\nls`), ''],
  ])('are named by %s', (_, text, expected) => {
    const files = blocksOf(text, { 'one/old.yml': '' }).flatMap(({ file }) => file ?? [])
    expect(files.map(({ name, origin }) => `${name} ${origin}`).join()).toBe(expected)
  })

  it.each([
    [apply('one/a.yml'), '', []],
    [apply('a.yml') + fence('ls one/files two/deep'), 'one', []],
    [`[c](../two/deep/C%2Eyml)${apply('c.yml')}`, 'two/deep', []],
    [apply('a.yml', 'b.yml'), 'one', ['one/files/b.yml']],
    [apply('labs/course/one/a.yml', '/course/one/a.yml'), 'one', ['one/a.yml']],
  ])('set the directory of %j', (text, directory, links) => {
    const page = parse(text, { 'one/a.yml': '', 'one/files/b.yml': '', 'two/deep/c.yml': '' })
    expect([page.directory, [...page.links.values()]]).toEqual([directory, links])
  })
})

describe('an include', () => {
  const others = { 'labs/a.sh': 'pwd\nk get ns', '_includes/b.md': fence('k get ns') }

  it.each([
    '\n<<< @/labs/a.sh{2}',
    fence('--8<-- "labs/a.sh"').trim(),
    fence('{{#include ../labs/a.sh}}').trim(),
    '\n{% include b.md %}',
    '\n{{< readfile file="/labs/a.sh" code="true" >}}',
  ])('is read from %j', (text) => {
    const { blocks, unread } = parse(text + fence('id'), others)
    expect(commandsOf([...blocks.values()]).slice(-2)).toMatchObject([
      { text: 'k get ns', line: 2 },
      { text: 'id', line: text.split('\n').length + 2 },
    ])
    expect(unread).toEqual([])
  })
})

it.each([
  ['<<< @/gone.yaml', "The include of @/gone.yaml wasn't read."],
  ['{{#include a.md:2:3}}', "The include of a.md:2:3 wasn't read."],
  ['{% include a.md %}', "The include of a.md wasn't read."],
  [fence('1) kubectl get po'), `"1) kubectl get po" wasn't read as a command.`],
  [fence('hubble status', 'sh'), `"hubble status" wasn't read as a command.`],
  ['Use `k delete po a` now.', `"k delete po a" is inside a sentence, so it isn't played.`],
  [`Use \`k apply -f a\` or \`k delete po <a>\` now.${apply('a')}`, ''],
  [pod('a') + fence('pod a deleted', 'sh') + fence('{{ include "a" . }}'), ''],
])('lists what is unread in %j', (text, expected) => {
  expect(
    parse(text)
      .unread.map((one) => one.text)
      .join(),
  ).toBe(expected)
})

describe('a course', () => {
  it.each([
    ['curl localhost:30011', 'killercoda'],
    ['On k3s, open 127.0.0.1:<nodePort>, or else use minikube ip', 'killercoda'],
    ['minikube service a prints 127.0.0.1:31000', 'minikube'],
    ['k port-forward a 30011:80; curl localhost:30011', 'minikube'],
  ])('with %j starts on %s', (text, preset) => {
    expect(courseOf({ 'a.md': text }).preset).toBe(preset)
  })

  it('follows its links, and then its numbers', () => {
    const { pages } = courseOf({
      'README.md': '# *Pods*\n[z](z/)',
      'z/index.md': '---\ntitle: "Setup"\n---\n[next](../y.html)',
      'y.md': '',
      '10.md': '# Task',
      '2.md': 'Task\n===',
      '1.md': '<h1>First</h1> [](./10.md)',
      'LICENSE.md': '',
    })
    expect(pages.map(({ title }) => title).join()).toBe('Pods,Setup,y,First,Task (2),Task (10)')
  })

  it.each([
    ['minikube start', 'kind'],
    ['minikube ip', 'minikube'],
  ])('with one chapter for kind, and three with %s, starts on %s', (text, preset) => {
    expect(
      courseOf({ 'a.md': text, 'b.md': text, 'c.md': text, 'd.md': 'kind create cluster' }).preset,
    ).toBe(preset)
  })
})

describe('a pathological page', () => {
  it('keeps the HTML of elements that never end', () => {
    expect(blocksOf(`<div>\n${'<code>a\n'.repeat(3_000)}`)).toEqual([])
  })

  it.each([
    ['brackets', `${'['.repeat(3_000)}\n\n`.repeat(100)],
    ['backticks', '`a` `b`\n'.repeat(10_000)],
    ['list items', '- a\n'.repeat(10_000)],
    ['nesting', Array.from({ length: 600 }, (_, n) => `${'  '.repeat(n)}- a\n`).join('')],
    ['one line', `data:image/${' a'.repeat(100_000)}`],
  ])('is refused for its %s', (unit, text) => {
    expect(() => parse(text)).toThrow(unit)
  })

  it.each([
    ['columns', `ls "${'a   '.repeat(4_000)}`],
    ['lines', `if true; then\n${'ls\n'.repeat(3_000)}`],
    ['substitutions', `ls ${'$('.repeat(9_000)}\nls`],
  ])('has one command that never ends, with many %s', (_, text) => {
    expect(commandsOf(blocksOf(fence(text)))).toHaveLength(1)
  })
})
