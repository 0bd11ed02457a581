import { LazyModule } from '../../../../sim/lazy-module'
import { lazyProgram } from '../../lazy-program'
import { base64 } from './base64'
import { bc } from './bc/bc'
import { cat } from './cat'
import { md5sum, sha1sum, sha224sum, sha256sum, sha384sum, sha512sum } from './checksums'
import { cmp } from './cmp'
import { column } from './column'
import { comm } from './comm'
import { cut } from './cut'
import { diff } from './diff/diff'
import { hexdump } from './dump/hexdump'
import { od } from './dump/od'
import { xxd } from './dump/xxd'
import { envsubst } from './envsubst'
import { expand, unexpand } from './expand'
import { fmt } from './fmt'
import { fold } from './fold'
import { egrep, fgrep, grep } from './grep/grep'
import { gunzip, gzip, zcat } from './gzip'
import { head } from './head'
import { join } from './join'
import { nl } from './nl'
import { withOutOfMemoryGuards } from './out-of-memory'
import { less, more } from './pager'
import { paste } from './paste'
import { rev } from './rev'
import { sed } from './sed/sed'
import { seq } from './seq'
import { shuf } from './shuf'
import { sort } from './sort/sort'
import { split } from './split'
import { strings } from './strings'
import { tac } from './tac'
import { tail } from './tail'
import { tee } from './tee'
import { tr } from './tr'
import { uniq } from './uniq'
import { wc } from './wc'
import { xargs } from './xargs/xargs'
import { yes } from './yes'

const awkModule = new LazyModule(() => import('./awk/awk'))
const jqModule = new LazyModule(() => import('./jq/jq'))
const yqModule = new LazyModule(() => import('./yq/yq'))

/**
 * The text-processing programs, by the name that an executable file uses to refer to its program.
 */
export const textPrograms = withOutOfMemoryGuards({
  awk: lazyProgram(awkModule, ({ awk }) => awk),
  base64,
  bc,
  cat,
  cmp,
  column,
  comm,
  cut,
  diff,
  egrep,
  envsubst,
  expand,
  fgrep,
  fmt,
  fold,
  grep,
  gunzip,
  gzip,
  head,
  hexdump,
  join,
  jq: lazyProgram(jqModule, ({ jq }) => jq),
  less,
  md5sum,
  more,
  nl,
  od,
  paste,
  rev,
  sed,
  seq,
  sha1sum,
  sha224sum,
  sha256sum,
  sha384sum,
  sha512sum,
  shuf,
  sort,
  split,
  strings,
  tac,
  tail,
  tee,
  tr,
  unexpand,
  uniq,
  wc,
  xargs,
  xxd,
  yes,
  yq: lazyProgram(yqModule, ({ yq }) => yq),
  zcat,
})
