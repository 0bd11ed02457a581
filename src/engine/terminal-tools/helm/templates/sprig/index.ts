// The functions of Masterminds/sprig 3.3 that Helm offers. Helm removes `env` and `expandenv`.

import { refusedGap } from '../../../../std/gap'
import { type Functions, func } from '../../../../std/go-template/signature'
import { failWithGap, type TemplateHost } from '../host'
import { certificateFunctions } from './certificates'
import { dateFunctions } from './dates'
import { dictFunctions } from './dicts'
import { encodingFunctions } from './encodings'
import { listFunctions } from './lists'
import { numberFunctions } from './numbers'
import { pathFunctions } from './paths'
import { randomFunctions } from './random'
import { reflectionFunctions } from './reflection'
import { regexpFunctions } from './regexps'
import { stringFunctions } from './strings'
import { versionFunctions } from './versions'
import { wordFunctions } from './words'

const unsimulated = (name: string) =>
  func('...any', () =>
    failWithGap(refusedGap('program', name, "Kubarium doesn't simulate this function")),
  )

export const sprigFunctions = ({ now, random }: TemplateHost): Functions => ({
  ...stringFunctions,
  ...wordFunctions,
  ...numberFunctions,
  ...listFunctions,
  ...dictFunctions,
  ...reflectionFunctions,
  ...regexpFunctions,
  ...encodingFunctions,
  ...pathFunctions,
  ...versionFunctions,
  ...dateFunctions(now * 1000),
  ...randomFunctions((bound) => Math.floor(random() * bound)),
  ...certificateFunctions(now * 1000, (bound) => Math.floor(random() * bound)),
  derivePassword: unsimulated('derivePassword'),
  encryptAES: unsimulated('encryptAES'),
  decryptAES: unsimulated('decryptAES'),
})
