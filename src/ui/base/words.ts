export { formatCount, formatList, pluralize } from '../../lab/words'
