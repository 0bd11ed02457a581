import { describe, expect, it } from 'vitest'
import { repairPasted } from './pasted'

const pod = 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n'
const map = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: page\n'
const both = `${pod}---\n${map}`
const prefixLines = (text: string, prefix: string) => text.replace(/^(?=.)/gm, prefix)

const nested = `${pod}spec:
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchFields: []
`

const cases: readonly [what: string, pasted: string, text: string, expectedRepair: RegExp][] = [
  ['a fence', `\`\`\`yaml\n${pod}\`\`\`\n`, pod, /code fences/],
  ['no closing fence', `\`\`\`yaml\n${pod}`, pod, /code fences/],
  ['no opening fence', `${pod}\`\`\`\n`, pod, /code fences/],
  [
    'two fenced blocks with prose around them',
    `First this:\n\n\`\`\`yaml\n${pod}\`\`\`\n\nthen that:\n\n~~~\n${map}~~~\nDone.\n`,
    both,
    /code fences/,
  ],
  ['a here-document', `kubectl apply -f - <<EOF\n${pod}EOF\n`, pod, /shell command/],
  [
    'a here-document piped from cat',
    `cat <<'EOF' | kubectl apply -f -\n${pod}EOF\nkubectl get pods\n`,
    pod,
    /shell command/,
  ],
  ['an unterminated here-document', `cat > pod.yaml <<-"END"\n${pod}`, pod, /shell command/],
  [
    'shell escapes',
    `cat <<EOF | kubectl apply -f -\n${pod}  labels:\n    price: \\$5\nEOF\n`,
    `${pod}  labels:\n    price: $5\n`,
    /shell command/,
  ],
  [
    'two here-documents',
    `k apply -f - <<A\n${pod}A\nk apply -f - <<B\n${map}B\n`,
    both,
    /shell command/,
  ],
  [
    'shell prompts',
    `$ kubectl apply -f - <<EOF\n${prefixLines(pod, '> ')}> EOF\n`,
    pod,
    /prompts.*shell command/,
  ],
  ['the command that printed it', `user@host:~$ cat pod.yaml\n${pod}`, pod, /prompts/],
  ['email quote marks', prefixLines(pod, '> '), pod, /prompts/],
  ['non-breaking spaces', pod.replace('  name', '\u00a0\u00a0name'), pod, /non-breaking/],
  ['a zero-width space', pod.replace('web', 'web\u200b'), pod, /invisible/],
  ['no separator', `${pod}${map}`, both, /separated/],
  [
    'no separator before a comment',
    `${pod}\n# page\n${map}`,
    `${pod}\n---\n# page\n${map}`,
    /separated/,
  ],
  [
    'line numbers',
    pod
      .split('\n')
      .slice(0, 4)
      .map((line, index) => `${index + 1} ${line}`)
      .join('\n'),
    pod.trimEnd(),
    /line numbers/,
  ],
  ['common indentation', prefixLines(pod, '    '), pod, /common indentation/],
  ['tabs', pod.replace('  name', '\tname'), pod, /tabs/],
  ['tabs for four columns', nested.replace(/ {4}/g, '\t'), nested, /tabs/],
  ['tabs for eight columns', nested.replace(/ {8}/g, '\t'), nested, /tabs/],
]

describe('a pasted manifest', () => {
  it.each(cases)('is repaired when it has %s', (_what, pasted, text, expectedRepair) => {
    const repaired = repairPasted(pasted)
    expect(repaired.text).toBe(text)
    expect(repaired.repairs.join(', ')).toMatch(expectedRepair)
  })

  it.each([
    ['args: [“sh”, “-c”]', 'args: ["sh", "-c"]'],
    ['name: “web”', 'name: "web"'],
    ['- ‘a b’  # why', "- 'a b'  # why"],
    ['note: it’s what “they” say', 'note: it’s what “they” say'],
  ])('gets straight quotes only around whole values: %s', (pasted, text) => {
    expect(repairPasted(pasted).text).toBe(text)
  })

  it.each([
    ['already correct', both],
    [
      'an object that contains a script',
      `${pod}spec:\n  args:\n    - |\n      cat <<EOF > /x\n      a: b\n      EOF\n`,
    ],
    [
      'an object that contains Markdown',
      `${map}data:\n  a.md: |\n    \`\`\`\n    code\n    \`\`\`\n`,
    ],
    ['an object that contains a shell prompt', `${map}data:\n  howto: |\n    $ kubectl get pods\n`],
    ['a fragment', '  - name: web\n    image: nginx\n'],
  ])('stays unchanged when it is %s', (_what, text) => {
    expect(repairPasted(text)).toEqual({ text, repairs: [] })
  })

  it('is separated from the surrounding documents with ---', () => {
    expect(repairPasted(map, { before: pod, after: '' }).text).toBe(`---\n${map}`)
    expect(repairPasted(map, { before: `${pod}---\n`, after: '' }).text).toBe(map)
    expect(repairPasted(map, { before: '', after: pod }).text).toBe(`${map}---\n`)
  })
})
