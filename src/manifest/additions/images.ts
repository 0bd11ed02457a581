// The containers that additions write. The facts about their images are in `lab/calls/products.ts`.
import { type ProductFacts, productNamed } from '#engine/lab/calls/products'
import { type EditableText, noted, tabStop } from './draft'

/** Returns the name of the database that a web app needs, such as `MySQL`. */
export const neededLabel = ({ needs }: ProductFacts) => productNamed(needs?.database ?? '').label

export const databaseWarning = (app: ProductFacts): string =>
  `${app.label} needs a database. Add ${neededLabel(app)}, and then a connection to it.`

const imageOf = (name: string) => tabStop(productNamed(name).image ?? name)

export const listening = (containerPort: unknown, note = 'The port on which it listens') =>
  noted(note, [{ containerPort }])

export const nginx = () => ({ name: 'nginx', image: imageOf('nginx'), ports: listening(80) })

export const shell = (name: EditableText, script: string) => ({
  name,
  image: imageOf('busybox'),
  command: noted('What the container runs', ['sh', '-c', tabStop(script)]),
})

export const endless = (text: string): string => `while true; do echo ${text}; sleep 10; done`
