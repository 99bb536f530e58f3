from pygments.lexers.special import TextLexer
from sphinx.application import Sphinx

project = "Consensus"
extensions = ["myst_parser"]
html_js_files = [("https://interleave.example/embed.js", {"type": "module"})]


def setup(app: Sphinx) -> None:
    # Without a lexer, each block gives a warning, which `-W` turns into an error.
    app.add_lexer("interleave", TextLexer)
