import './figure.css'
import { Fragment, type ReactNode } from 'react'
import type { FieldFigure, FigureMeter, FigureResult, FigureStep } from '../../kinds/field-figure'
import { ToneIcon } from '../../marks/tone-icon'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'
import { useFitting } from './fitting'
import { Arrow, Box } from './parts'

const CELLS_MAX = 12
const TAGS_MAX = 6
/**
 * While the figure is too tall for its frame, these parts are shortened or hidden, in this order. The steps' texts come
 * last, because they are what differs when the user compares two close-ups.
 */
const CUTS = ['value', 'remarks', 'rule', 'notes', 'steps']

interface Props {
  readonly figure: FieldFigure
  /** A remark at the end of the title line. */
  readonly children?: ReactNode
}

/** Draws what the highlighted manifest field does, as an outlined box in a close-up. */
export function Figure({ figure, children }: Props) {
  const { field, value, meters, tags = [], sentence } = figure
  const isHidden = spoilersStore.use(hidesExplanations)
  const steps = figure.steps?.filter(({ isForecast }) => !(isHidden && isForecast))
  const { ref, count } = useFitting(CUTS.length + 1, JSON.stringify([figure, isHidden]))
  const cuts = CUTS.slice(0, CUTS.length + 1 - count)
  return (
    <Box
      ref={ref}
      className="cu-figure cu-stack"
      data-cut={cuts.join(' ')}
      data-lit
      data-testid="close-up-figure"
    >
      <h3 className="cu-line">
        <code title={value}>
          <b>{field}:</b> {value}
        </code>
        {children}
      </h3>
      {steps && (
        <div className="cu-steps">
          {steps.map((step) => (
            <Fragment key={step.label}>
              {step.follows && <Arrow />}
              <StepBox step={step} hasNote={!cuts.includes('notes')} />
            </Fragment>
          ))}
        </div>
      )}
      {meters && (
        <div className="cu-meters">
          {meters.map((meter, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two metrics can have the same name
            <MeterRow key={index} meter={meter} />
          ))}
        </div>
      )}
      {tags.length > 0 && (
        <p className="cu-flow">
          {tags.slice(0, TAGS_MAX).map(({ text, tone }) => (
            <span key={text} className="cu-tag" data-tone={tone}>
              <ToneIcon tone={tone} />
              {text}
            </span>
          ))}
          {tags.length > TAGS_MAX && <small>and {tags.length - TAGS_MAX} more</small>}
        </p>
      )}
      {sentence && !isHidden && (
        <p
          className={steps && cuts.includes('rule') ? 'sr-only' : 'cu-figure-rule'}
          title={sentence}
        >
          {sentence}
        </p>
      )}
    </Box>
  )
}

function StepBox({ step, hasNote }: { readonly step: FigureStep; readonly hasNote: boolean }) {
  const { label, text, results, note, tone, isAbsent } = step
  return (
    <Box tone={tone} look={isAbsent ? 'absent' : undefined}>
      <span className="cu-label" title={label}>
        {label}
      </span>{' '}
      {results && <Results results={results} />}
      {text && <b title={text}>{text}</b>}{' '}
      {note && (
        <small className={hasNote ? undefined : 'sr-only'} title={note}>
          {note}
        </small>
      )}
    </Box>
  )
}

/** A probe's results, oldest first. Each new one pops in. */
export function Results({ results }: { readonly results: readonly FigureResult[] }) {
  const label = results.map(({ isSuccess }) => (isSuccess ? 'passed' : 'failed')).join(', ')
  return (
    results.length > 0 && (
      <span className="cu-results" role="img" aria-label={label}>
        {results.map(({ number, isSuccess }) => (
          <span key={number} className="cu-new">
            <ToneIcon tone={isSuccess ? 'green' : 'red'} />
          </span>
        ))}
      </span>
    )
  )
}

function MeterRow({ meter }: { readonly meter: FigureMeter }) {
  const { label, text, value, max, tone, isAmount } = meter
  const { tick = value > max ? max : undefined } = meter
  const end = Math.max(max, value, tick ?? 0)
  const percentOf = (amount: number) => `${(100 * amount) / (end || 1)}%`
  const isBar = isAmount || end > CELLS_MAX
  return (
    <>
      <span className="cu-label">{label}</span>{' '}
      <span
        className="cu-meter"
        data-tone={tone}
        style={isBar ? undefined : { width: `${end * 1.6}em` }}
        aria-hidden
      >
        {isBar ? (
          <i>
            <i data-filled style={{ width: percentOf(value) }} />
          </i>
        ) : (
          [...Array(end).keys()].map((at) => <i key={at} data-filled={at < value || undefined} />)
        )}
        {tick !== undefined && <span style={{ left: percentOf(tick) }} />}
      </span>
      <b>{text}</b>{' '}
    </>
  )
}
