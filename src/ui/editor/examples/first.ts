import { demoManifest } from '#teaching/lessons/demo/manifest'
import type { ExampleFile } from '#teaching/lessons/examples/example'
import summary from '../../../teaching/lessons/examples/topics/first-steps/01-web.md?example'

/** The example that the editor shows if it has no tabs and there is no demo. */
export const firstExample: ExampleFile = summary

/** Whether a text is one that the editor starts with, and so has no mistakes to mark. */
export const isFirstText = (text: string): boolean =>
  text === firstExample.yaml || text === demoManifest
