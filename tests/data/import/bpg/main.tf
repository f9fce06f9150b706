this file is shadowed by main.tofu
