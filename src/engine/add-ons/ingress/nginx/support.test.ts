import { expect, it } from 'vitest'
import { unreadOptions } from '../../../../testing/rules/option-reads'
import {
  annotationGap,
  annotationPrefix,
  annotationSupport,
  configMapGap,
  configMapSupport,
  flagGap,
  flagSupport,
} from './support'

it('reads every annotation, ConfigMap key and flag that it lists as simulated', () => {
  const names = [annotationSupport, configMapSupport, flagSupport].map(({ simulated }) => simulated)
  expect(unreadOptions(names.join(' '), ['engine/add-ons/ingress/nginx'])).toEqual([])
})

it.each([
  ['auth-tls-secret', 'ca', 'the annotation auth-tls-secret,'],
  ['ssl-passthrough', 'true', 'the annotation ssl-passthrough,'],
  ['auth-type', 'digest', 'the annotation auth-type=digest,'],
  ['auth-type', 'basic', undefined],
  // ingress-nginx ignores a misspelled annotation too.
  ['rewrite-taget', '/', undefined],
])('has a notice for the annotation %s: %s only if it ignores it', (name, value, notice) => {
  expect(annotationGap({ [annotationPrefix + name]: value })?.notice).toEqual(
    notice && expect.stringContaining(notice),
  )
})

it('has a notice for the ConfigMap keys and flags that it ignores', () => {
  expect(configMapGap({ 'use-gzip': 'true', 'ssl-redirect': 'false', typo: '' })?.notice).toBe(
    "Kubarium doesn't simulate the ConfigMap key use-gzip, so it has no effect",
  )
  expect(flagGap(['enable-ssl-passthrough', 'watch-namespace'])?.notice).toBe(
    "Kubarium doesn't simulate --enable-ssl-passthrough, so it has no effect",
  )
})
