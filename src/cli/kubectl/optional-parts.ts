// The languages that kubectl interprets. Commands reach them through their `Call`, so that the script
// with a plain `kubectl apply -f` doesn't contain them.
export { buildKustomization } from './kustomize/build'
export { goTemplateFormat } from './printers/go-template-format'
