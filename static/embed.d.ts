// Types of embed.js. docs/reference/embed-reference.md describes the parameters and the messages.

/** Parameters of a frame, such as `{ theme: 'dark', try: 'crash leader' }`. */
export type Parameters = Record<string, string | number>;

/** A place in a run: an event, a time in seconds, or the moment when a caption appears, from 1. */
export type Position = { step: number } | { simTime: number } | { caption: number };

export interface State {
  status: 'playing' | 'paused';
  /** The present event, and how many are known. */
  step: number;
  steps: number;
  /** The time of the run in seconds, and exactly in microseconds. */
  simTime: number;
  simTimeUs: number;
  /** Seconds of the run in a second. */
  speed: number;
  /** How many captions have appeared, and how many there are. */
  caption: number;
  captions: number;
}

export interface RunEvent {
  step: number;
  simTimeUs: number;
  node: string | null;
  /** The event that caused it. */
  cause: number | null;
  text: string;
}

/** A node (`n1`) or a link (`n1-n2`), with a note if something is to be said about it. */
export interface Highlight {
  what: string;
  note?: string;
}

export interface FigureEvents {
  ready: { api: 1; app: string; title: string; caps: string[] };
  state: State;
  event: RunEvent;
  /** A property of the protocol was violated, or holds again after going back. */
  check: { name: string; ok: boolean };
  /** A watched condition began or ceased to hold. */
  condition: { condition: string; holds: boolean; step: number; simTimeUs: number };
  /** On the page of a lesson: a prediction was decided, or an exercise is done. Steps count from 1. */
  outcome: {
    lesson: string;
    step: number;
    task: 'prediction' | 'exercise';
    /** The answer is right, or the reader has solved the exercise without its solution being shown. */
    right: boolean;
    /** The index of the choice in the lesson's file, or of the server, from 0. Null for an exercise. */
    answer: number | null;
    answerText: string | null;
    /** The number of answers to this prediction, or of attempts up to the first solution. */
    attempts: number;
    hints: number;
    /** The solution was shown since the page was opened. */
    shown: boolean;
  };
  resize: { height: number };
}

/** Why the figure refused something. */
export interface FigureError extends Error {
  code: string;
}

/** A frame that shows a run. Methods wait until it is ready and fail with a `FigureError`. */
export class Figure extends EventTarget {
  constructor(frame: HTMLIFrameElement);
  readonly frame: HTMLIFrameElement;
  readonly ready: Promise<Figure>;

  play(): Promise<void>;
  pause(): Promise<void>;
  /** Goes that many events on, or back. */
  step(n?: number): Promise<void>;
  seek(position: Position): Promise<void>;
  load(scenario: { link: string } | { scenario: string }): Promise<void>;
  set(settings: { speed?: number; theme?: 'auto' | 'light' | 'dark'; lang?: string; highlight?: string | null }): Promise<void>;
  /** Takes an action in the words of a scenario: `crash leader`. */
  act(action: string): Promise<void>;
  highlight(...things: Highlight[]): Promise<void>;
  /** Watches conditions such as `count leader = 1`. Returns whether each holds now. */
  watch(...conditions: string[]): Promise<boolean[]>;
  subscribe(...events: ('state' | 'event' | 'check')[]): Promise<void>;
  get(what: 'state'): Promise<State>;
  get(what: 'link'): Promise<string>;

  addEventListener<Name extends keyof FigureEvents>(
    name: Name,
    listener: (event: CustomEvent<FigureEvents[Name]>) => void,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(...other: globalThis.Parameters<EventTarget['addEventListener']>): void;
}

/** Returns the address of a frame for a scenario's text, or for the address of a scenario. */
export function address(scenario: string, parameters?: Parameters): string;

/** Puts a figure behind an element and hides the element. */
export function embed(element: HTMLElement, scenario: string, parameters?: Parameters): Figure;

/** Makes a figure of every marked code block and of every linked picture that is not one yet. */
export function render(root?: ParentNode): Figure[];
