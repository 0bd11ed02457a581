import { type ExampleFile, parseExample } from './example'
import text from './topics/first-steps/01-web.yaml?raw'

/** The example that the editor shows on the user's first visit. */
export const firstExample: ExampleFile = parseExample(text)
