// The Vite configuration that bundles the `kubarium` command, so that it has no runtime
// dependencies.
import { defineConfig } from 'vite'
import { packages as descriptionPackages } from './descriptions.mjs'
import { commandDescriptions } from './descriptions-plugin.ts'
import { engineVersion } from './engine-version.mjs'
import { licenses } from './licenses.ts'

export default defineConfig({
  plugins: [licenses(...descriptionPackages), commandDescriptions()],
  publicDir: false,
  define: { 'process.env.KUBARIUM_ENGINE': JSON.stringify(engineVersion()) },
  ssr: { noExternal: true },
  build: {
    ssr: 'src/hosts/server/main.ts',
    target: 'node20',
    outDir: 'bin',
    rolldownOptions: {
      output: { entryFileNames: 'kubarium.mjs', chunkFileNames: '[name].mjs' },
    },
  },
})
