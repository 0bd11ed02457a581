import { demoManifest } from '../../../lessons/demo/manifest'
import { type ExampleFile, parseExample } from './example'
import text from './topics/first-steps/01-web.yaml?raw'

/** The example that the editor shows if it has no tabs and there is no demo. */
export const firstExample: ExampleFile = parseExample(text)

/** Whether a text is one that the editor starts with, and so has no mistakes to mark. */
export const isFirstText = (text: string): boolean =>
  text === firstExample.yaml || text === demoManifest
