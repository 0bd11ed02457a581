// Exits if Node is too old. This file and the three scripts that import it must parse in Node 12,
// so they use no new syntax, and load the TypeScript files only after the check.
const required = 26

if (Number.parseInt(process.versions.node, 10) < required) {
  console.error(`Kubarium needs Node.js ${required} or newer, and this is ${process.version}.`)
  console.error('Install it from https://nodejs.org/en/download, then run the command again.')
  process.exit(1)
}
