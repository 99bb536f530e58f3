//! Every word of the frame around a lesson's text. Files name a word by its English text, so that
//! text is part of the format.

/// A word or a sentence of the frame, in English. Names in braces stand for values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Word(pub(super) &'static str);

impl Word {
    /// Its English text.
    pub fn english(self) -> &'static str {
        self.0
    }
}

macro_rules! words {
    ($($name:ident = $english:literal,)*) => {
        $(
            #[doc = $english]
            pub const $name: Word = Word($english);
        )*

        /// All of them.
        pub const ALL: &[Word] = &[$($name),*];
    };
}

words! {
    LESSON = "Lesson",
    BY = "By {author}",
    STEPS = "Steps",
    PLACE = "{step} of {count}",
    STEP = "Step {step} of {count}: {title}",
    BACK = "Back",
    NEXT = "Next",
    SKIP = "Skip",
    PLAY = "Play this step",
    TO_THE_END = "To the end",
    PLAY_FIRST = "Play this step. Then it is your turn.",
    BEFORE = "The situation before",
    ALL_LESSONS = "All lessons",

    PREDICT = "Predict",
    ANSWERS = "Answers",
    WATCH = "Watch the run: it decides.",
    RESULT_NOW = "Show the result now",
    WATCH_AGAIN = "Watch again",
    CORRECT = "Correct.",
    NOT_QUITE = "Not quite.",
    IT_WAS = "Not quite: it was {names}.",
    RIGHT_ANSWER = "Right answer:",
    REPEATED = "You have answered this before. Your first answer counts.",

    CHECK = "Check",
    YOUR_ANSWER = "Your answer",
    MORE_PROBLEMS = "More problems",

    EXERCISE = "Exercise",
    TRY_IT = "Try it",
    MOVES = "Moves so far",
    START_AGAIN = "Start again",
    LAST_ATTEMPT = "Last attempt",
    EARLIER_ATTEMPTS = "Earlier attempts",
    ATTEMPT = "Attempt {number}",
    HINT = "Give me a hint",
    PRESS = "From the start, press {buttons}.",
    QUOTED = "“{button}”",
    THEN = "{first}, then {second}",
    SHOW_ME = "Show me how",
    WATCH_SOLUTION = "Watch the solution.",
    DONE = "Done.",
    SHOWN = "That is the way. It does not count as solved, because it was shown.",
    NOT_REACHED = "That did not reach the goal.",
    TOO_EARLY = "An action comes before the exercise begins.",
    NOT_ALLOWED = "This exercise does not allow the action “{action}”.",
    TOO_MANY_FAULTS = "That is fault number {number}, and this exercise allows {most}.",
    TOO_LONG = "The run has gone on for too long.",

    MACHINES = "Machines: {count} of at most {most}",
    MACHINES_MAX = "Use at most {most} machines.",
    MAY_CHANGE = "You may change {part}: {settings}.",
    MAY_ADD = "You may add a {kind} before {part}.",
    MAY_SET = "You may set: {settings}.",
    FREEDOMS = "What you may change on the stage",
    CHANGES = "Your changes",
    TEST = "Test the design",
    TASK_FIXED = "The load, the faults and the goals belong to the task. You may change only the design.",
    PART_FIXED = "{part} belongs to the task. You cannot remove or rename it.",
    SETTING_FIXED = "In this exercise, you cannot change “{setting}” of {part}.",
    OUT_OF_RANGE = "In this exercise, “{setting}” of {part} must be from {least} to {most}.",
    KIND_FIXED = "This exercise allows no new {kind}.",
    PLACE_FIXED = "This exercise allows no new {kind} before {part}.",
    CALL_NEEDED = "{caller} must call {callee}.",
    CALL_EXTRA = "{caller} may have no further call to {callee}.",
    CALL_ORDER = "The calls of {caller} must keep their order.",
    DEAD_END = "{part} must pass its requests on, with exactly one call.",
    TOO_MANY_MACHINES = "The design has {count} machines, and the limit is {most}.",
    GOAL_MISSED = "The goal “{goal}” is missed: {why}.",
    FAILS_WITHOUT = "The design fails when {part} crashes.",

    SURVIVE = "The tests, with {runs} random runs each:",
    TO_EDITOR = "Go to the editor",

    HAND_IN = "Your result: {score} of {tasks}. Hand it in",
    YOUR_NAME = "Your name",
    RESULT_LINK = "Result link, with your answers and moves",
    COPY = "Copy the link",
    COPIED = "Copied. Send the link to your lecturer.",
    NOT_COPIED = "The browser does not allow copying. Select the link and copy it.",
    DOWNLOAD = "Download it",
    NO_LINK = "Cannot make a link: {why}.",
    DELETE = "Delete my results",
    DELETE_QUESTION = "Delete your answers and solutions?",
    DELETE_LESSONS = "This browser forgets your name, and your answers, moves and code in: {lessons}.",
    DELETE_ON_SITE = "The site shares its progress with this course, so it goes there too, in: {lessons}.",
    CANCEL = "Cancel",
    UNSAVED = "Not saved",
    NOT_STORED = "This browser has not saved your work, because its storage is full or blocked.",
    SAVE_FILE = "Save {file}",
    MAKE_ROOM = "Make room",
    REPLAYING = "Checking your saved results…",
    NOT_REPLAYED = "Your saved results cannot be checked. Check your connection, and load the page again.",
    REOPENED = "This lesson has changed. Please redo:",

    NOT_SAVED = "The learning platform has not saved your progress. Check your connection, or open this activity again.",
    ELSEWHERE = "This activity is now open in another window. Continue there, because this window no longer saves.",
    NO_PLATFORM = "No learning platform was found. Your results stay in this browser.",
    TASKS_CHANGED = "Some tasks have changed, and your answers to them are gone. The platform keeps your score.",
    UNREADABLE = "Your saved progress cannot be read. The platform keeps your score.",
    NO_ROOM = "The learning platform has room for your score, but not for all your moves. Later result links will lack some.",

    CONTENTS = "Contents",
    BEGIN = "Begin",
    CONTINUE = "Continue",
    NEXT_LESSON = "Next lesson",
    TO_HAND_IN = "To your result",
    MINUTES = "{minutes} min",
    SCORE = "{score} of {tasks} right",
    FINISHED = "Finished",

    SOLUTION = "Solution",
    WITH_SOLUTIONS = "With solutions",
    YOUR_MOVES = "Your moves",
    ONLINE = "Play this lesson at:",
}
