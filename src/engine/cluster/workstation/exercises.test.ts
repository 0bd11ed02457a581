// What exam exercises expect of course images, small programs and binary data, on one cluster.
import { beforeAll, expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'

let type: (line: string) => string

const keyVolume = {
  volumes: [{ name: 'key', secret: { secretName: 'key' } }],
  containers: [{ name: 'box', volumeMounts: [{ name: 'key', mountPath: '/key' }] }],
}

beforeAll(() => {
  const lab = scenario({ masters: 1, workers: 1 })
  lab.boot()
  type = (line) => {
    const { stdout, stderr } = workstationAt(lab).type(line)
    return stdout + stderr
  }
  const lines = [
    'base64 -d <<< //6Aw6k= > key; KEY=$(cat key); k create secret generic key --from-literal=k="$KEY"',
    `k run box --image=alpine --override-type=strategic --overrides='${JSON.stringify({ spec: keyVolume })}' -- sleep 1d`,
    'serve() { k run $1 --image=$2 --port=8080 --expose $3 $4; }; get() { k exec box -- wget -T2 -qO- $1:8080$2; }',
    'serve color kodekloud/webapp-color:v2 -- --color=pink',
    'serve shop kodekloud/ecommerce:video',
    'serve slow kodekloud/webapp-delayed-start --env=APP_START_DELAY=5',
    'serve good kodekloud/simple-webapp-mysql --env=DB_Host=db',
    'serve denied kodekloud/simple-webapp-mysql --env=DB_Host=db --env=DB_User=ann',
    'serve lost kodekloud/simple-webapp-mysql --env=DB_Host=none',
    'serve config bmuschko/nodejs-read-config:1.0.0 --restart=Never',
    'serve subcommand example/server -- sync',
    'k run db --image=mysql --env=MYSQL_ROOT_PASSWORD=paswrd --port=3306 --expose',
    'k run events --image=kodekloud/event-simulator --env=LOG_HANDLERS=file',
    'k run mauve --image=kodekloud/webapp-color --restart=Never -- --color mauve',
    "k run args --image=example/base --restart=Never -- sh -c 'exit 4'",
    'k create job dice --image=kodekloud/throw-dice --dry-run=client -o yaml | yq ".spec += {\\"completions\\": 5, \\"parallelism\\": 5}" | k apply -f -',
    'sleep 120',
  ]
  for (const line of lines) type(line)
})

it.each([
  ['get color /info', 'Version: v2 ; Color: pink'],
  ['k logs mauve', 'Color not supported'],
  ['get shop; get shop /watch', /video.jpg.*404/s],
  ['get slow /ready; get slow /freeze; get slow /live', /I am ready.*timed out.*500/s],
  ['get slow /crash; sleep 30; get slow /live', /Mayday.*I am live/],
  ['get good', 'Successfully connected'],
  ['get denied', "Access denied for user 'ann'"],
  ['get lost', "'none:3306' (-2 Name does not resolve)"],
  ['get config; k logs config', 'ENOENT'],
  ['k logs events | wc -l; k exec events -- cat /log/app.log', /^0\n.*USER5 Failed/s],
  ['k logs -l job-name=dice | sort', /^[1-5]\n.*6\n$/s],
  ['k logs subcommand', 'generic server'],
  ["k get pod args -o yaml | yq '.status.containerStatuses[].state.*.exitCode'", /^4\n$/],
  ["echo 'a: 1 # one' > f; yq -i .a=2 f; yq -i '.a |' f; cat f", /^a: 2 # one\nError: bad/],
  ["printf '\\xef\\xbb\\xbfa: 1\\r\\n' | yq", /^a: 1\n$/],
  ["yq -n 'explode(.)'", "Kubarium doesn't simulate"],
  ["echo '# empty' | yq", /^# empty\n$/],
  ["bc <<< '9^9^9'", 'limited to'],
  ["ssh worker-1 'echo a: 1+2 | envsubst | yq .a | bc | column -t | xxd -p'", '330a'],
  ["k exec box -- sh -c 'apk add -q yq gettext; echo a: 1+2 | envsubst | yq .a | bc'", /^3$/m],
])('%s', (line, expected) => {
  expect(type(line)).toMatch(expected)
})

it.each([
  'printf %s "$KEY"',
  'head -c5 <<< "$KEY"',
  'read -r line < key; echo -n "$line"',
  "echo -n $'\\xff\\xfe\\x80\\xc3\\xa9'",
  "k get secret key -o yaml | yq '.data.k | @base64d' | head -c5",
  'xargs -0 printf %s < key',
  'KEY=$KEY envsubst <<< \\$KEY | head -c5',
  'ssh worker-1 cat < key',
  'ssh worker-1 printf %s "$KEY"',
  'k exec -i box -- cat < key',
  'k exec box -- printf %s "$KEY"',
  'k exec box -- cat /key/k',
  'k cp key box:copy; k cp box:copy copy; cat copy',
])('keeps binary data: %s', (line) => {
  expect(type(`{ ${line}; } | xxd -p`)).toBe('fffe80c3a9\n')
})

it.each([
  ['helm create c; helm template c -f <(sleep 1; echo replicaCount: 7)', 'replicas: 7'],
  ['k apply -f <(k create cm piped --dry-run=client -o yaml)', 'configmap/piped created'],
  ['k create secret generic in --from-file=k=/dev/stdin -o yaml < key', 'k: //6Aw6k='],
  ['k create cm env --from-env-file <(echo A=b) -o yaml', 'A: b'],
  ['openssl base64 -in <(cat key)', '//6Aw6k='],
])('reads a pipe by its path in `%s`', (line, expected) => {
  expect(type(line)).toContain(expected)
})

it.each([
  ['which kubelet; whereis kubelet', '/usr/bin/kubelet\nkubelet: /usr/bin/kubelet\n'],
  ['echo old > f; vim -c s/old/new/ -c wq f; cat f', 'new\n'],
  ['apt update; apt show kubeadm -a | grep Version', 'Version: 1.36.4-1.1\nVersion: 1.36.3-1.1'],
  [
    'apt update; apt list -a kubeadm',
    /1.36.4-1.1 amd64 .upgradable.*\n.*1.36.3-1.1 amd64 .installed/,
  ],
])('runs `%s` on a machine', (line, expected) => {
  expect(type(`ssh worker-1 '${line}'`)).toMatch(expected)
})
