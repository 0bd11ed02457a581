// Three weak spots that What if? reports, each before and after the edits of its own fix.
import type { KubeObject } from '#engine/api/object'
import { withField } from '#engine/std/plain-object'
import { editsOf } from '#teaching/what-if/fixes/changes'
import type { ManifestChange } from '#teaching/what-if/report'
import type { WorkerScript, WorkerScripts } from '../script'
import {
  allReady,
  apply,
  ask,
  deployment,
  idle,
  inClient,
  nginx,
  pod,
  request,
  rolledOut,
  service,
  shell,
  spec,
} from './parts'

const loop = `until [ -e /go ]; do sleep 1; done; while [ -e /go ]; do ${request('$WEB_SERVICE_HOST')}; sleep 0.1; done`
const visitor = pod('client', spec(shell(`${loop}; ${idle}`)))

function underTraffic(app: KubeObject, action: string): WorkerScript {
  return {
    steps: [
      apply(service('web'), app, visitor),
      allReady,
      `sleep 12; ${inClient('touch /go')}; sleep 3`,
      action,
      `sleep 18; ${inClient('rm /go')}; sleep 6`,
      ask('kubectl logs client | grep -vc ok | sed "s/^[1-9].*/some/; s/$/ failed/"'),
      ask('kubectl logs client | sort -u'),
    ],
  }
}

interface WeakSpot {
  readonly app: KubeObject
  readonly action: string
  readonly fix: readonly ManifestChange['kind'][]
}

function beforeAndAfter(name: string, { app, action, fix }: WeakSpot): WorkerScripts {
  const fixed = fix
    .flatMap((kind) => editsOf({ kind, workload: 'web', value: 80 }, app).fields)
    .reduce((edited, { path, value }) => withField(edited, path, value) as KubeObject, app)
  return { [name]: underTraffic(app, action), [`${name}-fixed`]: underTraffic(fixed, action) }
}

const there = { nodeName: 'worker-2' }
const restart = `kubectl rollout restart deployment web; ${rolledOut}`
const readinessProbe = { tcpSocket: { port: 80 }, periodSeconds: 2 }
const slowStart = ['sh', '-c', 'sleep 8; exec nginx -g "daemon off;"']

export const whatIfScripts: WorkerScripts = {
  ...beforeAndAfter('what-if-early-stop', {
    app: deployment('web', spec(nginx({ readinessProbe }), there)),
    action: `${restart}; sleep 15; ${restart}`,
    fix: ['pre-stop'],
  }),
  ...beforeAndAfter('what-if-no-probe', {
    app: deployment('web', spec(nginx({ command: slowStart }), there)),
    action: restart,
    fix: ['probe', 'pre-stop'],
  }),
  ...beforeAndAfter('what-if-stops-first', {
    app: deployment('web', spec(nginx(), there), { strategy: { type: 'Recreate' } }),
    action: restart,
    fix: ['surge', 'probe', 'pre-stop'],
  }),
}
