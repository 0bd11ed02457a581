// The Vite configuration that bundles the `kubarium` command, so that it has no runtime
// dependencies.
import { defineConfig } from 'vite'
import { commandDescriptions } from '../plugins/descriptions-plugin.ts'
import { lessonFiles } from '../plugins/lesson-files-plugin.ts'
import { packages as descriptionPackages } from './descriptions.ts'
import { defineBuild } from './engine-version.ts'
import { licenses } from './licenses.ts'

export default defineConfig({
  plugins: [licenses(...descriptionPackages), commandDescriptions(), lessonFiles()],
  publicDir: false,
  define: defineBuild('process.env'),
  ssr: { noExternal: true },
  build: {
    ssr: true,
    target: 'node26',
    outDir: 'bin',
    rolldownOptions: {
      checks: { bundlerTimings: false },
      input: {
        kubarium: 'src/hosts/command/main.ts',
        'trial-thread': 'src/hosts/command/what-if/trial-thread.ts',
      },
      output: { entryFileNames: '[name].mjs', chunkFileNames: '[name].mjs' },
    },
  },
})
