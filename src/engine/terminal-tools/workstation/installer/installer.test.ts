import { describe, expect, it } from 'vitest'
import { specFromFlags } from '#hosts/command/cluster-flags'
import { scenario } from '../../../../testing/scenario/scenario'
import { workstationAt } from '../../../../testing/workstation/workstation'

function boot(preset: string, workers = '0') {
  const lab = scenario(specFromFlags({ preset, workers }))
  lab.boot()
  const { type } = workstationAt(lab)
  const run = (line: string) => {
    const { stdout, stderr } = type(line)
    return stdout + stderr
  }
  return { cluster: lab.cluster, type, run }
}

const welcome = 'Welcome to nginx'

describe('minikube', () => {
  const { cluster, type, run } = boot('minikube')

  it('starts the unused cluster after a first `delete`, and reports ignored flags', () => {
    expect(type('minikube delete; minikube status').exitCode).toBe(85)
    expect(type('minikube start --cpus 2 --addons=ingress,metrics-server')).toMatchObject({
      stderr: expect.stringContaining("doesn't simulate --cpus,"),
      exitCode: 0,
    })
    expect(run('kubectl get no -l minikube.k8s.io/primary=true -o wide')).toContain('docker://')
    expect(run('kubectl -n kube-system get deploy coredns')).toContain('1/1')
  })

  it('warns that a real one ignores a NetworkPolicy, unless --cni names a plugin for it', () => {
    const metadata = { name: 'open' }
    const spec = { podSelector: {}, ingress: [{}] }
    const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata, spec }
    const create = `echo '${JSON.stringify(policy)}' | kubectl apply -f -; kubectl delete netpol open`
    expect(run(create)).toMatch(/^Warning: .* a real minikube ignores it/m)
    expect(run('lab gaps')).toContain('without --cni')
    run('minikube start --cni calico')
    expect(run(create)).not.toContain('Warning')
  })

  it("has the cluster's CA in ~/.minikube", () => {
    run(`openssl genrsa -out a.key 2048; openssl req -new -key a.key -subj /CN=ann -out a.csr
openssl x509 -req -in a.csr -CA .minikube/ca.crt -CAkey .minikube/ca.key -CAcreateserial -out a.crt
kubectl config set-credentials ann --client-certificate a.crt --client-key a.key`)
    expect(run('kubectl --user ann get pods')).toContain('User "ann" cannot list')
  })

  it('serves load balancers and Ingresses at 127.0.0.1 only while the tunnel runs', () => {
    run(`kubectl create deploy web --image nginx
kubectl expose deploy web --port 8080 --target-port 80 --type LoadBalancer
kubectl create ingress web --rule "web.127.0.0.1.nip.io/*=web:8080"; minikube tunnel & sleep 20`)
    expect(run('kubectl get svc/web ing/web')).toMatch(/ 127\.0\.0\.1 .* 192\.168\.49\.2 /s)
    expect(run('curl web.127.0.0.1.nip.io')).toContain(welcome)
    expect(run('curl localhost:8080')).toContain(welcome)
    expect(run('minikube tunnel --cleanup')).toMatch(/simulate --cleanup.*already running/s)
    expect(run('kill %1; wait; kubectl get svc web')).toContain('<pending>')
    run('xdg-open http://web.127.0.0.1.nip.io; sleep 1')
    expect(JSON.stringify(cluster.physicalState().browser)).toContain('needs minikube tunnel')
  })

  it('forwards a port to a ClusterIP Service while `service` runs', () => {
    run('kubectl expose deploy web --name inner --port 80; minikube service inner --url > url &')
    expect(run('sleep 3; curl $(cat url)')).toContain(welcome)
    expect(type('kill $!; wait; curl $(cat url)').exitCode).toBe(7)
  })

  it('keeps the data over `stop` and `start`', () => {
    expect(type('minikube stop; minikube status').exitCode).toBe(7)
    expect(run('kubectl get pods')).toContain('localhost:8080 was refused')
    expect(run('minikube start; curl $(minikube service web --url)')).toContain(welcome)
    expect(run('sleep 60; kubectl top nodes')).toContain('minikube ')
  })

  it('keeps its nodes at a second `start`, and runs them as containers', () => {
    expect(run('minikube start --nodes 3 --ha')).toMatch(/Done!.*number of nodes.*HA/s)
    expect(run("docker ps --format '{{.Names}} {{.Image}}'")).toMatch(/^minikube \S+kicbase\S+\n$/)
  })

  it('adds, stops, starts and deletes a worker', () => {
    const workers = 'kubectl get node -l minikube.k8s.io/primary=false'
    expect(run(`minikube node add --worker=false; ${workers}`)).toMatch(
      /minikube-m02 +Ready.*simulate --worker=false/s,
    )
    expect(run('minikube ip')).toBe('192.168.49.2\n')
    expect(run('minikube node stop m02; minikube status')).toContain('Worker\nhost: Stopped')
    expect(run('minikube node start m02; minikube ssh -p minikube -n m02 hostname')).toMatch(
      /m02\n$/,
    )
    expect(run(`minikube node delete m02; ${workers}`)).toContain('No resources found')
  })

  it.each([
    ['minikube start -p a --ha -n 4', 'minikube --cluster-name a --masters 3 --workers 1,'],
    ['kind create cluster', '--preset kind,'],
    ['minikube start -p "a b"', 'not a valid cluster name'],
    ['minikube start -p localhost', 'not a valid cluster name'],
    ['minikube start -p a --nodes 9999', 'at most 100 nodes'],
    ['minikube delete; minikube start', '--preset minikube,'],
  ])('`%s` fails with "%s"', (line, text) => {
    expect(type(line)).toMatchObject({ stderr: expect.stringContaining(text), exitCode: 1 })
  })
})

describe('kind', () => {
  const { cluster, type, run } = boot('kind', '1')
  const create = (config: string) =>
    `kind create cluster --config - <<EOF\nkind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\n${config}\nEOF`
  const mapping = (list: string) => `nodes: [{extraPortMappings: [${list}]}]`
  const twoNodes = create(`networking: {disableDefaultCNI: true}
nodes:
- role: worker
  labels: {tier: web}
- extraPortMappings: [{containerPort: 30080, hostPort: 8080}]
  kubeadmConfigPatches:
  - "{kind: InitConfiguration, nodeRegistration: {kubeletExtraArgs: {node-labels: ingress-ready=true}}}"`)

  it.each([
    ['nodes: [{role: master}]', '"master" is not a valid node role'],
    ['nodes: [{role: worker}]', 'at least one control-plane node'],
    ['nodes: [{rol: worker}]', 'field rol not found in type v1alpha4.Node'],
    ['name: A', "'A' is not a valid cluster name, cluster names must match"],
    [
      mapping(
        '{hostPort: 80, containerPort: 1}, {hostPort: 80, containerPort: 2, listenAddress: 127.0.0.2}',
      ),
      'already allocated',
    ],
    ['nodes: 3', 'is not a list'],
    ['nodes: [{extraPortMappings: [{hostPort: 70000}]}]', 'invalid port number: 70000'],
  ])('rejects `%s`', (config, error) => expect(run(create(config))).toContain(error))

  it('accepts a dotted name, a random port, and one port on two addresses', () => {
    const [a, b] = [1, 2].map(
      (n) => `{hostPort: 80, containerPort: 1, listenAddress: 127.0.0.${n}}`,
    )
    const config = `name: v1.a\n${mapping(`${a}, ${b}, {hostPort: -1, containerPort: 1}`)}`
    expect(run(create(config))).toContain('--cluster-name v1.a,')
  })

  it("needs another run for a first worker, which changes the master's role", () => {
    expect(boot('kind').run(twoNodes)).toContain('--preset kind --workers 1,')
  })

  it("prints kind's steps for the nodes that it creates", () => {
    const steps = (output: string) => output.match(/(?<= ✓ )[\w -]+\w/g)?.join(', ')
    const common =
      'Ensuring node image, Preparing nodes, Writing configuration, Starting control-plane, Installing CNI, Installing StorageClass'
    expect(steps(boot('kind').run('kind create cluster'))).toBe(common)
    const output = boot('kind', '1').run(twoNodes)
    expect(steps(output)).toBe(`${common}, Joining worker nodes`)
    expect(output).toContain('Preparing nodes 📦 📦 \n')
  })

  it('gives the running cluster the labels and ports of the first creation', () => {
    expect(run(twoNodes)).toContain("doesn't simulate disableDefaultCNI")
    expect(run('kubectl get no -l tier=web -o name')).toBe('node/kind-worker\n')
    expect(run('kubectl describe no -l ingress-ready=true')).toContain('control-plane:NoSchedule')
    run(
      'kubectl create deploy web --image nginx; kubectl create svc nodeport web --tcp 80 --node-port 30080',
    )
    expect(run('sleep 15; curl localhost:8080')).toContain(welcome)
    expect(type('curl localhost:30080').exitCode).toBe(7)
    run('xdg-open http://localhost:8080; sleep 1')
    expect(JSON.stringify(cluster.physicalState().webPage)).toContain(welcome)
    expect(cluster.actions.setup.describe()).toMatchObject([{ type: 'mapPort' }])
  })

  it('advises an IP address for an Ingress at localhost', () => {
    run(`kubectl create ingress web --rule a.test/=web:80
kubectl patch ingress web --subresource status -p 'status: {loadBalancer: {ingress: [{hostname: localhost}]}}'`)
    expect(run('curl a.test')).toContain('--resolve a.test:80:127.0.0.1')
  })

  it.each([
    ['docker ps', /^CONTAINER ID {3}IMAGE .* kindest\/node:.* Up .* kind-worker\n.*:8080->30080/s],
    ['docker container ls -qf name=work -f name=none -f label=io.x-k8s.kind.cluster', /^\w{12}\n$/],
    ["docker inspect -f '{{.NetworkSettings.Networks.kind.IPAddress}}' kind-worker", /^172.18.0.3/],
    [
      "echo in | docker exec -i -e 'A=b c' kind-worker sh -c 'cat; pwd; echo $A; exit 3'; echo $?",
      /^in\n\/\nb c\n3\n$/,
    ],
    ['echo in | docker exec kind-worker cat', /^$/],
    ['docker exec kind-worker nope; echo $?', /"nope": executable file not found in \$PATH\n127/],
    ['docker start nope', /No such container: nope\nfailed to start containers: nope/],
    ['docker kill nope', /cannot kill container: nope: No such container/],
    ['docker inspect nope', /no such object: nope/],
    ['docker stop nope kind-worker; echo $?', /^kind-worker\n1\n.*No such container: nope/],
    [
      "docker ps -f status=exited --format 'table {{.Names}}\\t{{.Status}}'",
      /^NAMES {9}STATUS\nkind-worker {3}Exited/,
    ],
    ['docker kill kind-worker; docker exec kind-worker id', /cannot kill.*\n.*is not running/],
    ['docker start kind-worker; docker exec kind-worker hostname', /^(kind-worker\n){2}$/],
    ['docker kill kind-worker; docker restart kind-worker; docker ps -q', /(\w{12}\n){2}$/],
  ])('treats the nodes as containers in `%s`', (line, output) => expect(run(line)).toMatch(output))

  it.each([
    ['docker run nginx', ['refused docker run']],
    ['docker ps --format {{.Size}}', ['refused --format {{.Size}}']],
    [
      'k9s 2>/dev/null; kubctl; command -v podman nope; which k9s',
      ['refused k9s', 'guessed podman', 'guessed k9s'],
    ],
    ['helm install a oci://r/a', ['refused oci://r/a']],
    [
      "helm create c; echo '{{encryptAES 1}}' > c/templates/a; helm template c",
      ['refused encryptAES'],
    ],
    ['kubectl get nodes --profile cpu', ['ignored --profile']],
    [
      'echo "#!/bin/sh" > kubectl-a-b_c; chmod +x kubectl-*; PATH=$PATH:. kubectl a b-c d || k9s',
      [],
    ],
  ])('records the gaps of `%s`', (line, gaps) => {
    const { reachedCount } = cluster.sim.causes.gaps
    run(line)
    expect(
      cluster.sim.causes.gaps.since(reachedCount).map((gap) => `${gap.handling} ${gap.name}`),
    ).toEqual(gaps)
  })

  it('refuses a second creation, and needs another run after `delete`', () => {
    expect(run(twoNodes)).toContain('node(s) already exist for a cluster with the name "kind"')
    expect(run('kind get kubeconfig > k; kubectl --kubeconfig k get svc')).toContain('web')
    expect(run('kind delete cluster; kind get clusters')).toMatch(/as off.*No kind clusters found/s)
    expect(type(twoNodes).exitCode).toBe(1)
    expect(cluster.physicalState().clusterRequest?.spec).toMatchObject({
      installer: 'kind',
      workers: 1,
    })
  })
})
