import { type WebServer, webServers } from '#engine/lab/calls/web-servers'
import type { AppIndex } from '../app-index'
import { controller } from '../builders'
import { type AdditionEntry, type DraftObject, noted, plain, tabStop, unknown } from '../draft'
import { databaseWarning, listening, neededLabel, nginx } from '../images'
import { workloadMetadata } from './new-workload'

export function webApps(appIndex: AppIndex): readonly AdditionEntry[] {
  const draft = (base: string, container: object): DraftObject => {
    const metadata = workloadMetadata(appIndex, base)
    const replicas = noted('How many pods run', tabStop(1))
    const podSpec = { containers: [container] }
    const deployment = controller('Deployment', metadata, { replicas, podSpec })
    return {
      objects: [noted('Keeps your web app running', deployment)],
      summary: `the web app ${plain(metadata.name)}`,
    }
  }
  const common = { term: 'Deployment', kinds: ['Deployment'], submenu: 'A web app' }
  const withDatabase = (app: WebServer): AdditionEntry => ({
    ...common,
    id: app.names,
    label: app.label ?? app.names,
    draft() {
      const image = noted(`${app.label} needs a connection to ${neededLabel(app)}`, app.image)
      const container = { name: app.names, image, ports: listening(app.web.port) }
      return { ...draft(app.names, container), warnings: [databaseWarning(app)] }
    },
  })
  return [
    { ...common, id: 'web-app', label: 'nginx', draft: () => draft('web', nginx()) },
    ...webServers.filter(({ image, needs }) => image && needs).map(withDatabase),
    {
      ...common,
      id: 'own-image',
      label: 'Your own image',
      disabled: !appIndex.app.hasRemedies && "Your own image can't run here",
      draft: () =>
        draft('my-app', {
          name: 'app',
          image: noted('Type the name of your image', unknown('you/your-image:1.0')),
          ports: listening(unknown(8080), 'Type the port on which your code listens'),
        }),
    },
  ]
}
